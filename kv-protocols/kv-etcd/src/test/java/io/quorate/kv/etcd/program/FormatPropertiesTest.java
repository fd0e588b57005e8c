package io.quorate.kv.etcd.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.kv.KvException;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.program.KeyRanges;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/**
 * The codecs of requests and results. The values are generated from the declarations of their records, so a new record
 * or field that a codec omits fails these tests.
 */
class FormatPropertiesTest {

    private static final int LIST_DEPTH_MAX = 3;

    @Property(seed = "1", tries = 500)
    void theRequestsOfACallSurviveARoundTrip(@ForAll Random random) {
        List<Request> requests =
                Stream.generate(() -> any(Request.class, random)).limit(3).toList();
        Bytes argument = requests.stream().map(Request::encode).reduce(Bytes.EMPTY, Bytes::concat);

        assertThat(Request.decodeAll(argument)).isEqualTo(requests);
    }

    @Property(seed = "1", tries = 500)
    void aReplySurvivesARoundTrip(@ForAll Random random) {
        Reply reply = any(Reply.class, random);

        assertThat(Reply.decode(reply.encode(0))).isEqualTo(reply);
    }

    @Property(seed = "1", tries = 300)
    void aTruncatedReplyIsRefused(@ForAll Random random) {
        Bytes encoded = any(Reply.class, random).encode(0);
        Bytes truncated = encoded.slice(0, random.nextInt(encoded.size()));

        assertThatThrownBy(() -> Reply.decode(truncated)).isInstanceOf(KvException.class);
    }

    /** Any client can call the program, and another exception would stop every node. */
    @Property(seed = "1", tries = 1_000)
    void aDamagedRequestIsRefusedOrDecodesToValidRequests(@ForAll Random random) {
        byte[] damaged = any(Request.class, random).encode().toByteArray();
        damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();

        List<Request> decoded;
        try {
            decoded = Request.decodeAll(Bytes.wrap(damaged));
        } catch (KvException refused) {
            assertThat(refused).hasMessage(Decoder.malformed().getMessage());
            return;
        }
        for (Request request : decoded) {
            assertThat(Request.decodeAll(request.encode())).containsExactly(request);
        }
    }

    private static <T> T any(Class<T> type, Random random) {
        return type.cast(any(type, random, 0));
    }

    private static Object any(Type type, Random random, int listDepth) {
        if (type instanceof ParameterizedType generic) {
            Type element = generic.getActualTypeArguments()[0];
            if (generic.getRawType() == Optional.class) {
                return random.nextBoolean() ? Optional.of(any(element, random, listDepth)) : Optional.empty();
            }
            return Stream.generate(() -> any(element, random, listDepth + 1))
                    .limit(listDepth < LIST_DEPTH_MAX ? random.nextInt(4) : 0)
                    .toList();
        }
        Class<?> plain = (Class<?>) type;
        if (plain.isEnum()) {
            return oneOf(plain.getEnumConstants(), random);
        }
        if (plain.isSealed()) {
            return any(oneOf(plain.getPermittedSubclasses(), random), random, listDepth);
        }
        return plain.isRecord() ? anyRecord(plain, random, listDepth) : anyField(plain, random);
    }

    private static Object anyRecord(Class<?> type, Random random, int listDepth) {
        if (type == Request.Restricted.class) {
            return new Request.Restricted(
                    Bytes.utf8("user"), withPrefix(any(Bytes.class, random)), any(Request.Revoke.class, random));
        }
        RecordComponent[] components = type.getRecordComponents();
        Object[] values = Arrays.stream(components)
                .map(component -> any(component.getGenericType(), random, listDepth))
                .toArray();
        if (type == Request.Put.class) {
            // The key of a put must not be empty.
            values[0] = Bytes.utf8("k").concat((Bytes) values[0]);
        }
        Class<?>[] parameters =
                Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        try {
            return type.getConstructor(parameters).newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot create " + type, e);
        }
    }

    /** The shifts give numbers of every encoded length. */
    private static Object anyField(Class<?> type, Random random) {
        if (type == boolean.class) {
            return random.nextBoolean();
        }
        if (type == int.class) {
            return random.nextInt(Integer.MAX_VALUE) >> random.nextInt(Integer.SIZE);
        }
        if (type == long.class || type == Long.class) {
            return random.nextLong() >> random.nextInt(Long.SIZE);
        }
        byte[] bytes = new byte[random.nextInt(random.nextBoolean() ? 3 : 200)];
        random.nextBytes(bytes);
        return Bytes.wrap(bytes);
    }

    private static <T> T oneOf(T[] choices, Random random) {
        return choices[random.nextInt(choices.length)];
    }

    private static KeyRanges withPrefix(Bytes prefix) {
        return KeyRanges.of(prefix, RangeQuery.afterPrefix(prefix));
    }
}
