package io.quorate.server.access;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import io.quorate.api.Bytes;
import io.quorate.kv.v1.WriteRequest;

/**
 * Hides the numbers of sessions from a user who may write only some keys. They are versions, and so easy to guess, and
 * whoever knows one can end that session or read its replies. Such a user sees each number encrypted by a key of its
 * own, with a Feistel network over 63 bits.
 */
final class SessionSeal {

    private static final int ROUNDS = 8;
    private static final long LOW = 0xFFFF_FFFFL;
    private static final long HIGH = Long.MAX_VALUE & ~LOW;

    private final HashFunction keyed;

    SessionSeal(Bytes salt) {
        this.keyed = Hashing.sipHash24(salt.getLong(0), salt.getLong(Long.BYTES));
    }

    /** The request with the numbers that the state knows. */
    WriteRequest open(WriteRequest request) {
        WriteRequest.Builder opened = request.toBuilder();
        if (request.hasSession()) {
            opened.getSessionBuilder().setSession(open(request.getSession().getSession()));
        }
        if (request.hasEndSession()) {
            opened.getEndSessionBuilder()
                    .setSession(open(request.getEndSession().getSession()));
        }
        return opened.build();
    }

    long seal(long session) {
        long bits = session;
        for (int round = 0; round < ROUNDS; round++) {
            bits = mix(bits, round);
        }
        return bits;
    }

    long open(long sealed) {
        long bits = sealed & Long.MAX_VALUE;
        for (int round = ROUNDS - 1; round >= 0; round--) {
            bits = mix(bits, round);
        }
        return bits;
    }

    /** Changes one half by a hash of the other, and so is its own inverse. */
    private long mix(long bits, int round) {
        long changed = round % 2 == 0 ? LOW : HIGH;
        long hash =
                keyed.newHasher().putInt(round).putLong(bits & ~changed).hash().asLong();
        return bits ^ (hash & changed);
    }
}
