package io.quorate.kv.lua;

import java.util.stream.Stream;

/** The programs and words that {@link LuaFuzzTest} has besides the cases of the interpreter. */
final class LuaSeeds {

    /** Programs that hand their data to a parser. Those with two inputs split it at a bar. */
    private static final String WITH_DATA = """
            return cjson.encode(cjson.decode(...)) @ {"a":[1,-2.5e3,true,null,{}],"b":"\\u00e4\\ud83d\\ude00\\n"}
            cjson.decode_invalid_numbers(false) return cjson.decode(...) @ [0x1f,-inf,nan,+1,01]
            return cmsgpack.pack(cmsgpack.unpack(...)) @ \223\001\241a\201\241k\313abcdefgh\334\000\001\300\331\001x
            return cmsgpack.unpack_limit(..., 2, 1) @ \001\335\000\000\000\001\322abcd\333\000\000\000\001x\337\000\000\000\000
            return tonumber(...), tonumber(..., 16), ... + 0 @ 0x1.8p-3
            return tonumber(...), tostring(tonumber(...)) @ -12.5e+10
            local p, s = (...):match('(.-)|(.*)') return s:find(p) @ ^(%a+)[^%d_-]?()%1%b()%f[%w].-$|ab ab(c)d
            local p, s = (...):match('(.-)|(.*)') return s:gsub(p, s) @ (%w*)=([a-f%]]+)|a=b%2 c=d%0%%
            local p, s = (...):match('(.-)|(.*)') for a in s:gmatch(p) do end @ %s*(%S+)|a b c
            return (...):format(1, -2.5, 'a', 1e300, 65, 2^53) @ %-5d %+.3e %5.1s %#g %c %#x
            return struct.unpack((...):match('(.-)|(.*)')) @ >!4bi3xHsBc0d|abcdefghijk\000\002abcdefghijklmnop
            return struct.size(...), struct.pack(..., 1, -2, 3.5, 'abc', 2^40) @ <!8bI7fc2l
            """;

    /** Programs whose results would show an address or an identity hash. */
    private static final String IDENTITIES = """
            return _G, cjson.null, cjson.new(), coroutine.create(function() end), ('a'):gmatch('.')
            local t = {} for k, v in pairs(string) do t[v], t[{}], t[function() end] = k, k, k end return t
            """;

    /** What a level of nesting is, for each parser that nests. */
    private static final String NESTED = """
            loadstring('return ' .. ('('):rep(1e5))
            loadstring('return ' .. ('{'):rep(1e5))
            loadstring('return ' .. ('- '):rep(5e4))
            loadstring('return ' .. ('2^'):rep(5e4))
            loadstring('return ' .. ('a['):rep(5e4))
            loadstring(('do '):rep(5e4))
            loadstring(('function a() '):rep(1e4))
            cmsgpack.unpack(('\\145'):rep(1e5))
            cmsgpack.unpack(('\\129'):rep(1e5))
            cjson.decode_max_depth(1e9) cjson.decode(('['):rep(1e5))
            local t = {} t[1] = t cmsgpack.pack(t)
            local t = {} t[1] = t cjson.encode_max_depth(1e9) cjson.encode(t)
            string.find(('a'):rep(5e4), ('a?'):rep(5e4))
            string.find('', ('a-'):rep(1e5))
            string.find('', ('()'):rep(1e5))
            local function f() return 1 + f() end f()
            local function f() pcall(f) end f()
            local function f() ('a'):gsub('.', f) end f()
            local function f() table.sort({1, 2}, f) end f()
            local function f() coroutine.wrap(f)() end f()
            return setmetatable({}, {__index = function(t) return t.a end}).a
            local t = {} setmetatable(t, {__index = t, __newindex = t}) pcall(function() t.a = 1 end) return t.a
            local t for i = 1, 1e4 do t = {t} end for i = 1, 9 do ('x'):rep(1e5) end
            """;

    /** Single calls that ask for far more work or memory than any budget has. */
    private static final String HUGE = """
            string.rep('x', 2^30)
            string.rep('', 2^31 - 1)
            unpack({}, 1, 2^28)
            unpack({}, -2^31, 2^31 - 1)
            table.insert({}, -2^31, 1)
            table.concat({}, 'x', 1, 2^31 - 1)
            string.find(('a'):rep(40), ('a*'):rep(40) .. 'b')
            string.format('%1000000000d', 1)
            string.format('%.1000000000f', 1)
            struct.pack('i1000000000', 1)
            struct.pack('c1000000000', '')
            struct.unpack('c1000000000', '')
            struct.unpack('Ic0', '\\0\\0\\0\\64')
            struct.unpack('bc0', '\\255')
            cmsgpack.unpack('\\221\\16\\0\\0\\0')
            cmsgpack.unpack('\\219\\64\\0\\0\\0')
            cjson.encode_sparse_array(false, 0) cjson.encode({[2^31 - 1] = 1})
            bit.tohex(1, 2^30)
            error('', 2^31 - 1)
            local s = 'x' while true do s = s .. s end
            local t = {} for i = 1, 15 do t = {t, t, t, t} end cmsgpack.pack(t)
            local t = {} for i = 1, 15 do t = {t, t, t, t} end cjson.encode(t)
            """;

    private static final String LARGE_OPERANDS =
            "local s, z, n, w = ('a'):rep(2e5), ('a'):rep(2e5), ('1'):rep(1e5), (' '):rep(1e5)"
                    + " local t = {w:byte(1, 7e3)} ";

    /** Operations on {@link #LARGE_OPERANDS}. In a loop, one that is not charged takes too long. */
    private static final String REPEATED = """
            s == z; s < z; ({a = 1})[s]; s .. z; s:sub(2); s:upper(); s:reverse(); s:rep(2); \
            s:find('b', 1, true); s:find(s:sub(1e5) .. 'b', 1, true); s:find('b.'); ('b'):find(s); \
            s:match('^.*$'); s:match(s); s:find('%bab'); s:gsub('^', s); ('b'):match('[' .. s .. ']'); \
            s:match('^(a*)%1b'); s:format(); ('%q'):format(s); ('%s'):format(s); ('%.99f'):format(1e308); \
            tostring(1e-308); tonumber(n); tonumber(n, 11); tonumber('0x' .. n); math.fmod(1e308, 3); \
            loadstring(n); pcall(error, s); table.concat(t); table.maxn(t); unpack(t); table.sort(t); \
            table.remove(t, 1) and table.insert(t, 1, 1); cjson.encode(s); cjson.encode(t); \
            cjson.decode(n); pcall(cjson.decode, '"' .. s); cmsgpack.pack(s); cmsgpack.pack(t); \
            pcall(cmsgpack.unpack, s); pcall(struct.unpack, 's', s); struct.size(w); tonumber(w); pcall(cjson.decode, w); loadstring(w)\
            """;

    private static final String WORDS = """
            and break do else elseif end false for function if in local nil not or repeat return \
            then true until while ... .. == ~= <= [[ ]] [=[ --[[ \\0 \\255 2^31 2^53 2^63 -1 1e308 \
            0/0 1/0 0x pcall xpcall error select unpack next pairs ipairs rawset rawget tostring \
            tonumber loadstring load setmetatable getmetatable collectgarbage __index __newindex \
            __call __concat __eq __lt __le __add __unm __tostring __metatable coroutine.wrap \
            coroutine.yield coroutine.resume :rep( :gsub( :find( :format( :byte( table.sort \
            table.insert table.remove table.concat math. bit. struct. cjson. cmsgpack. %b %f[ %1 \
            [^ .- () %99.99f %q \\u \\ud800 null c0 i16 !8\
            """;

    private LuaSeeds() {}

    static Stream<String> withData() {
        return WITH_DATA.lines().map(line -> line.replace(" @ ", LuaFuzzTest.DATA));
    }

    /** Programs that would harm a node if a check or a charge were missing, or a result varied. */
    static Stream<String> hostile() {
        Stream<String> loops = Stream.of(REPEATED.split("; "))
                .map(each -> LARGE_OPERANDS + "while true do local _ = " + each + " end");
        return Stream.concat(
                (IDENTITIES + HUGE).lines(),
                Stream.concat(NESTED.lines(), loops).map(each -> LuaFuzzTest.LARGE + each));
    }

    static Stream<String> words() {
        return Stream.of(WORDS.split(" "));
    }
}
