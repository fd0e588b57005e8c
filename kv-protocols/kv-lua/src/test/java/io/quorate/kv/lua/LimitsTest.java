package io.quorate.kv.lua;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.kv.lua.value.MemoryLimitException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LimitsTest {

    private static final int SMALL_STACK_BYTES = 512 << 10;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "while true do end",
                "repeat until false",
                "for i = 1, 2, 0 do end for i = 2, 1, 0 do end",
                "local function f() return f() end f()",
                "while true do pcall(function() while true do end end) end",
                "xpcall(error, function() while true do end end)",
                "coroutine.resume(coroutine.create(function() while true do end end))",
                "load(function() while true do end end)",
                "pcall(string.find, ('a'):rep(40), ('a*'):rep(40) .. 'b')",
                "string.find(('a'):rep(1e5), ('a'):rep(5e4) .. 'b', 1, true)",
                "string.find(('('):rep(1e5), '%b()')",
                "table.insert({}, -2^31, 1)",
                "local a, b = ('x'):rep(1e6), ('x'):rep(1e6) for i = 1, 1e3 do local _ = a == b end",
                "local a, t = ('x'):rep(1e6), {b = 1} for i = 1, 1e3 do local _ = t[a] end",
                "local a = (' '):rep(1e6) for i = 1, 1e3 do tonumber(a) end",
                "local a = (' '):rep(1e5) for i = 1, 1e3 do loadstring(a) end",
            })
    void endlessWorkRunsOutOfSteps(String text) {
        assertThatThrownBy(() -> new Runs(1 << 22, Runs.BYTES_MAX).run(text)).isInstanceOf(Runs.OutOfSteps.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pcall(string.rep, 'x', 2^31 - 1)",
                "pcall(string.rep, ('x'):rep(1e6), 2^31 - 1)",
                "local s = 'x' while true do s = s .. s end",
                "local t = {} for i = 1, 1e9 do t[i] = i end",
                "local t = {} for i = 1, 1e9 do t[-i] = i end",
                "local t while true do t = {t} end",
                "local t = {} while true do t = setmetatable({}, t) end",
                "local f while true do local g = f f = function() return g end end",
                "local t = {} for i = 1, 100 do t[i] = ('x'):rep(1e6) end",
                "local t = {} for i = 1, 100 do t[('x'):rep(1e6 + i)] = 1 end",
                "local t = {} for i = 1, 100 do t[i] = ('x'):rep(1e6):gmatch('.') end",
                "local t = {} for i = 1, 100 do t[i] = loadstring('return [[' .. ('x'):rep(2e5) .. ']]') end",
                "local t = {} for i = 1, 100 do t[i] = coroutine.wrap(function(s) coroutine.yield() end) t[i](('x'):rep(1e6)) end",
                "local function f(n, ...) if n > 0 then f(n - 1, ('x'):rep(1e6)) end return ... end f(100)",
                "for i = 1, 100 do ARGV[i] = ('x'):rep(1e6) end",
                "local s = ('x'):rep(1e6) .. '!' local function f() s:gsub('!', f) end f()",
                "local s = ('x'):rep(1e4) s:gsub('.', s)",
                "local s = ('x'):rep(1e5) load(function() return s end)",
                "local s, t = ('x'):rep(1e5), {} for i = 1, 1e3 do t[i] = s end table.concat(t)",
                "local t = {('x'):rep(1e3)} for i = 1, 15 do t = {t, t, t} end cjson.encode(t)",
                "local t = {('x'):rep(1e3)} for i = 1, 15 do t = {t, t, t} end cmsgpack.pack(t)",
                "cjson.decode('[' .. ('[1],'):rep(2e5) .. '1]')",
                "cmsgpack.unpack('\\221\\255\\255\\255\\255' .. ('\\144'):rep(1e6))",
                "loadstring(('a=b '):rep(2e5))",
                "loadstring('--[[' .. (' '):rep(2e6))",
                "tonumber(('1'):rep(2e6))",
                "cjson.decode_max_depth(1e9) cjson.decode(('['):rep(1e6))",
                "cjson.encode_max_depth(1e9) local t = {} t.t = t cjson.encode(t)",
            })
    void growingDataRunsOutOfMemory(String text) {
        assertThatThrownBy(() -> new Runs().run(text)).isInstanceOf(MemoryLimitException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "local s = '' for i = 1, 5000 do s = s .. 'abcdefgh' end",
                "for i = 1, 2e5 do local t = {i, tostring(i)} end",
                "pcall(function() for i = 1, 100 do pcall(string.rep, 'x', 1e6) end end)",
                "local s, t = ('x'):rep(1e6), {} for i = 1, 100 do t[i] = s s:sub(2) end",
                "local s = ('x'):rep(3e5):gsub('.', function(c) return c end)",
            })
    void garbageDoesNotCountAsMemory(String text) {
        assertThat(new Runs().run(text + " return 'done'")).isEqualTo("done");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "local function f() return 1 + f() end f()",
                "local function f() error(select(2, pcall(f)), 0) end f()",
                "local function f() error(select(2, xpcall(f, function(e) return e end)), 0) end f()",
                "local function f() ('a'):gsub('.', f) end f()",
                "local function f() table.sort({1, 2}, f) end f()",
                "local function f() table.foreach({1}, f) end f()",
                "local function f() coroutine.wrap(f)() end f()",
                "local function f() error(select(2, load(f)), 0) end f()",
                "local t = setmetatable({}, {__tostring = tostring}) tostring(t)",
                "local t = setmetatable({}, {__concat = function(a, b) return a .. b end}) return t .. t",
                "local t = setmetatable({}, {__newindex = function(t, k) t[k] = 1 end}) t.a = 1",
                "local m = {__lt = function(a, b) table.sort({a, b}) end} return setmetatable({}, m) < setmetatable({}, m)",
                "local t = setmetatable({}, {}) getmetatable(t).__index = function() ('a'):gsub('.', t) end return t.a",
                "string.find(('a'):rep(1e4), ('a?'):rep(1e4))",
                "cjson.decode(('{\"a\":'):rep(1e4))",
                "local t = {} t.t = t cjson.encode(t)",
                "cmsgpack.unpack(('\\145'):rep(1e4))",
                "assert(loadstring('return ' .. ('('):rep(1e4)))",
                "assert(loadstring('return ' .. ('{'):rep(1e4)))",
                "assert(loadstring('return ' .. ('a{[f('):rep(1e4)))",
                "assert(loadstring('return ' .. ('not '):rep(1e4)))",
                "assert(loadstring('return ' .. ('2^'):rep(1e4)))",
                "assert(loadstring(('for a in b do '):rep(1e4)))",
                "assert(loadstring(('function a() '):rep(1e4)))",
            })
    void recursionFailsInTheScriptAndNotInTheJvm(String text) throws Exception {
        assertThat(onSmallStack(text))
                .matches(
                        "error: .*(stack overflow|too many syntax levels|too complex|nested|nesting|error handling).*");
    }

    @ParameterizedTest
    @ValueSource(strings = {"+1", " and 1", "..1", "==1", ",1"})
    void longChainsNeedNoRecursion(String link) throws Exception {
        assertThat(onSmallStack("return 'done', 1 " + link.replace("1", " 1 ").repeat(20_000)))
                .isEqualTo("done");
    }

    @Test
    void deepDataIsCountedWithoutRecursion() throws Exception {
        assertThat(onSmallStack(
                        "local t for i = 1, 2e4 do t = {t} end for i = 1, 20 do ('x'):rep(1e6) end return 'done'"))
                .isEqualTo("done");
    }

    @Test
    void longChainsOfCallsAndBranchesNeedNoRecursion() throws Exception {
        assertThat(onSmallStack("local function f() return f end f"
                        + "()".repeat(20_000)
                        + " if false then"
                        + " elseif false then".repeat(20_000)
                        + " else return 'done' end"))
                .isEqualTo("done");
    }

    private static String onSmallStack(String text) throws Exception {
        FutureTask<String> run = new FutureTask<>(() -> new Runs().run(text));
        new Thread(null, run, "small-stack", SMALL_STACK_BYTES).start();
        return run.get();
    }
}
