package io.quorate.kv.etcd.program;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.Programs;
import io.quorate.testkit.kv.ProgramDriver;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A client that calls the program itself can send what the front end would refuse. */
class DeletedValueTest {

    private static final Bytes KEY = Bytes.utf8("k");

    private static void keepValueOfDeletedKey(KvProgram program) {
        Request create = new Request.Put(KEY, KEY, 0, false, false, false);
        List<Request.Operation> branch = List.of(
                new Request.Delete(KeySpan.of(KEY), false), new Request.Put(KEY, Bytes.EMPTY, 0, false, true, false));
        Bytes requests = create.encode().concat(new Request.Txn(List.of(), branch, List.of()).encode());
        new ProgramDriver(Programs.of(program))
                .call(new ProgramCall(EtcdProgram.NAME, List.of(EtcdProgram.WRITE, requests)));
    }

    @Test
    void isRefusedAsMalformed() {
        assertThatThrownBy(() -> keepValueOfDeletedKey(new EtcdProgram()))
                .hasMessageContaining("cannot read this call");
    }

    @Test
    void versionOneKeepsItsAnswer() {
        assertThatThrownBy(() -> keepValueOfDeletedKey(
                        new EtcdProgram().earlierVersions().get(0)))
                .hasMessageContaining("failed with java.util.NoSuchElementException");
    }
}
