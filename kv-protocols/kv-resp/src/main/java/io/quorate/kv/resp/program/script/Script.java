package io.quorate.kv.resp.program.script;

import io.quorate.api.Bytes;
import io.quorate.kv.lua.compiler.Prototype;
import io.quorate.kv.lua.value.LuaError;
import io.quorate.kv.lua.value.MemoryLimitException;
import io.quorate.kv.lua.value.ScriptBudget;
import io.quorate.kv.resp.program.wire.InlineRequest;
import io.quorate.kv.resp.program.wire.ProtocolException;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Set;

/** A compiled script. It is immutable, so calls and queries share it. */
record Script(String sha, Bytes text, Prototype code, Writes writes) {

    /** The memory for compiling a script. */
    private static final long MEMORY_BYTES_MAX = 64 << 20;

    private static final Set<String> FLAGS =
            Set.of("no-writes", "allow-oom", "allow-stale", "no-cluster", "allow-cross-slot-keys");

    /** What the script's shebang line declares about writing. */
    enum Writes {
        UNDECLARED,
        DECLARED,
        NONE
    }

    /**
     * Compiles a text. The result depends only on the arguments.
     *
     * @throws RespError if the text is no valid script
     */
    static Script compile(String sha, Bytes text) {
        String source = Text.of(text);
        Writes writes = Writes.UNDECLARED;
        if (source.startsWith("#!")) {
            int lineEnd = source.indexOf('\n');
            if (lineEnd < 0) {
                throw new RespError("ERR Invalid script shebang");
            }
            writes = readShebang(source.substring(0, lineEnd));
            source = source.substring(lineEnd);
        }
        try {
            Prototype code = Prototype.compile(source, "@user_script", new ScriptBudget(steps -> {}, MEMORY_BYTES_MAX));
            // Copy the text: a slice would keep the whole batch in memory.
            return new Script(sha, Bytes.wrap(text.toByteArray()), code, writes);
        } catch (LuaError | MemoryLimitException e) {
            throw new RespError("ERR Error compiling script (new function): " + e.getMessage());
        }
    }

    private static Writes readShebang(String line) {
        Request words;
        try {
            words = InlineRequest.parse(line);
        } catch (ProtocolException e) {
            throw new RespError("ERR Invalid engine in script shebang");
        }
        if (!words.text(0).equals("#!lua")) {
            throw new RespError("ERR Unexpected engine in script shebang: " + words.excerpt(0));
        }
        Writes writes = Writes.DECLARED;
        for (int i = 1; i < words.size(); i++) {
            if (!words.text(i).startsWith("flags=")) {
                throw new RespError("ERR Unknown lua shebang option: " + words.excerpt(i));
            }
            String flags = words.text(i).substring("flags=".length());
            for (String flag : flags.isEmpty() ? new String[0] : flags.split(",", -1)) {
                if (!FLAGS.contains(flag)) {
                    throw new RespError("ERR Unexpected flag in script shebang: " + flag);
                }
                writes = flag.equals("no-writes") ? Writes.NONE : writes;
            }
        }
        return writes;
    }

    static String sha1(Bytes text) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-1");
            digest.update(text.asByteBuffer());
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java platform has SHA-1", e);
        }
    }

    /** The memory that the script takes. */
    long bytes() {
        return text.size() + code.source().bytes();
    }
}
