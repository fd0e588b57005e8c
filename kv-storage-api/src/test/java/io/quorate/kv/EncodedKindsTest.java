package io.quorate.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Each kind of command and outcome is stored in the same bytes for ever. */
class EncodedKindsTest {

    private static final Bytes KEY = Bytes.utf8("k");
    private static final Bytes VALUE = Bytes.utf8("vv");
    private static final Bytes WITH_PLACEHOLDER = Bytes.utf8("0123456789");

    @Test
    void operations() {
        Map<KvOperation, String> kinds = new LinkedHashMap<>();
        kinds.put(new KvOperation.Put("cf", KEY, VALUE), "0101000000026366000000016b7676");
        kinds.put(new KvOperation.Delete("cf", KEY), "0102000000026366000000016b");
        kinds.put(new KvOperation.CreateColumnFamily("cf"), "010300000002636600000000");
        kinds.put(new KvOperation.DropColumnFamily("cf"), "010400000002636600000000");
        check(KvOperation.class, kinds, KvOperationCodec::encode, KvOperationCodec::decode);
    }

    @Test
    void actions() {
        Map<KvCommand.Action, String> kinds = new LinkedHashMap<>();
        kinds.put(
                new KvCommand.Write(new KvOperation.Delete("cf", KEY)),
                "01010000000000000005000102000000026366000000016b");
        kinds.put(new KvCommand.Commit(Transaction.blind()), "010200000000000000050000000000000000000000000000");
        kinds.put(new KvCommand.OpenSession(7), "01030000000000000005000000000000000007");
        kinds.put(new KvCommand.EndSession(7), "01040000000000000005000000000000000007");
        kinds.put(
                new KvCommand.Run(new ProgramId("p", 1), List.of(KEY), new KvLimits(8, 8), List.of()),
                "0105000000000000000500" + "00000001000000080000000800200000" + "00000000000000017000000001000000016b");
        kinds.put(new KvCommand.Tick(), "0106000000000000000500");
        check(
                KvCommand.Action.class,
                kinds,
                action -> KvCommandCodec.encode(new KvCommand(action, Optional.empty(), 5)),
                bytes -> KvCommandCodec.decode(bytes).action());
    }

    @Test
    void mutations() {
        Map<Mutation, String> kinds = new LinkedHashMap<>();
        kinds.put(new Mutation.Put("cf", KEY, VALUE), "01000000026366000000016b000000027676");
        kinds.put(new Mutation.Delete("cf", KEY), "02000000026366000000016b");
        kinds.put(
                new Mutation.DeleteRange("cf", KEY, Optional.of(Bytes.utf8("l"))),
                "05000000026366000000016b01000000016c");
        kinds.put(new Mutation.DeleteRange("cf", KEY, Optional.empty()), "05000000026366000000016b00");
        kinds.put(
                new Mutation.PutStampedKey("cf", WITH_PLACEHOLDER, VALUE),
                "030000000263660000000a30313233343536373839000000027676");
        kinds.put(
                new Mutation.PutStampedValue("cf", KEY, WITH_PLACEHOLDER),
                "04000000026366000000016b0000000a30313233343536373839");
        String before = "0102" + "0000000000000005" + "00" + "00" + "0000000000000000" + "00000001";
        kinds.replaceAll((mutation, hex) -> before + hex);
        check(
                Mutation.class,
                kinds,
                mutation -> KvCommandCodec.encode(
                        new KvCommand(new KvCommand.Commit(Transaction.blind(mutation)), Optional.empty(), 5)),
                bytes -> ((KvCommand.Commit) KvCommandCodec.decode(bytes).action())
                        .transaction()
                        .mutations()
                        .get(0));
    }

    @Test
    void errors() {
        Map<KvError, String> kinds = new LinkedHashMap<>();
        kinds.put(new KvError.UnknownColumnFamily("cf"), "01026366");
        kinds.put(new KvError.ColumnFamilyExists("cf"), "01036366");
        kinds.put(new KvError.EmptyKey(), "0104");
        kinds.put(new KvError.TooLarge("key", 3, 2), "0105000000000000000300000000000000026b6579");
        kinds.put(new KvError.Invalid("no"), "01066e6f");
        kinds.put(new KvError.TooMany("keys", 3, 2), "0107000000000000000300000000000000026b657973");
        kinds.put(new KvError.Conflict(3, 4), "010800000000000000030000000000000004");
        kinds.put(new KvError.VersionTooOld(3, 4), "010900000000000000030000000000000004");
        kinds.put(new KvError.VersionAhead(4, 3), "010a00000000000000040000000000000003");
        kinds.put(new KvError.SessionExpired(5), "010b0000000000000005");
        kinds.put(new KvError.BadSequence(5, 3, 2), "010c000000000000000500000000000000030000000000000002");
        check(
                KvError.class,
                kinds,
                error -> KvOperationCodec.encode(new KvOutcome.Rejected(error)),
                bytes -> ((KvOutcome.Rejected) KvOperationCodec.decodeOutcome(bytes)).error());
    }

    private static <T> void check(
            Class<T> type, Map<T, String> kinds, Function<T, Bytes> encode, Function<Bytes, T> decode) {
        Set<Class<?>> present = new HashSet<>();
        kinds.forEach((kind, hex) -> {
            assertThat(encode.apply(kind).toHex()).as("%s", kind).isEqualTo(hex);
            assertThat(decode.apply(encode.apply(kind))).isEqualTo(kind);
            present.add(kind.getClass());
        });
        assertThat(present)
                .as("kinds that have an example here")
                .containsExactlyInAnyOrderElementsOf(Arrays.asList(type.getPermittedSubclasses()));
    }
}
