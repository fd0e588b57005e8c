package io.quorate.kv.resp.program.script;

import io.quorate.api.Bytes;
import io.quorate.kv.lua.compiler.Prototype;
import io.quorate.kv.resp.program.data.Database;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The scripts that this node has compiled most recently. The cache never affects a result: a hit is charged like a
 * miss, and only the stored table decides whether a script is known.
 */
final class ScriptCache {

    private static final long BYTES_MAX = 16 << 20;
    private static final int ENTRY_BYTES = 256;

    /** Such a text does not wait for a larger one, which may be of another namespace. */
    private static final int SMALL_BYTES = 64 << 10;

    /** The least recently used first. */
    private final Map<String, Script> scripts = new LinkedHashMap<>(16, 0.75f, true);

    private final Object compiler = new Object();
    private long bytes;

    /** Compiles a text, or takes it from the cache, and charges the cost of compiling. */
    Script compile(String sha, Bytes text, Database payer) {
        payer.budget().spend(Prototype.steps(text.size()));
        return compile(sha, text);
    }

    /** Charges nobody. */
    Script compile(String sha, Bytes text) {
        Script script = find(sha);
        // Compares the texts too, since SHA-1 collisions can be constructed.
        if (script == null || !script.text().equals(text)) {
            script = text.size() <= SMALL_BYTES ? Script.compile(sha, text) : compileAlone(sha, text);
            add(script);
        }
        return script;
    }

    /** Compiling a large text takes much memory, so only one thread at a time does it. */
    private Script compileAlone(String sha, Bytes text) {
        synchronized (compiler) {
            return Script.compile(sha, text);
        }
    }

    private synchronized @Nullable Script find(String sha) {
        return scripts.get(sha);
    }

    private synchronized void add(Script script) {
        if (weight(script) > BYTES_MAX) {
            return;
        }
        Script replaced = scripts.put(script.sha(), script);
        bytes += weight(script) - (replaced == null ? 0 : weight(replaced));
        for (Iterator<Script> oldest = scripts.values().iterator(); bytes > BYTES_MAX; oldest.remove()) {
            bytes -= weight(oldest.next());
        }
    }

    private static long weight(Script script) {
        return ENTRY_BYTES + script.bytes();
    }
}
