package io.quorate.kv.resp.program.script;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

class ScriptCacheRaceTest {
    private static final Bytes TEXT = Bytes.utf8("return");

    @RaceTest(@Planted(in = ScriptCache.class, right = "synchronized void add(", wrong = "void add("))
    void scriptsThatAreCompiledTogetherAreBothKept() {
        explore(10, () -> {
            ScriptCache cache = new ScriptCache();
            Map<String, Script> compiled = new ConcurrentHashMap<>();
            concurrently(
                    () -> compiled.put("a", cache.compile("a", TEXT)),
                    () -> compiled.put("b", cache.compile("b", TEXT)));
            compiled.forEach((sha, script) -> check(cache.compile(sha, TEXT).equals(script), "a hit"));
        });
    }
}
