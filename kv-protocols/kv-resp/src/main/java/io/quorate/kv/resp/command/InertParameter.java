package io.quorate.kv.resp.command;

import io.quorate.kv.resp.program.setting.SettingCommands;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A parameter of CONFIG that tunes something that Quorate does not have, such as the compression of lists. A node
 * remembers its value, since tools and test suites set it and read it back.
 */
record InertParameter(String name, String initial) {

    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,19}([kmg]?b|[kmg])?");

    /** The parameters by their names, and by the earlier names that Redis still accepts. */
    static final Map<String, InertParameter> BY_NAME =
            index("activedefrag=no activerehashing=yes busy-reply-threshold=5000 dynamic-hz=yes"
                    + " hll-sparse-max-bytes=3000 hz=10"
                    + " lazyfree-lazy-eviction=no lazyfree-lazy-expire=no lazyfree-lazy-server-del=no lazyfree-lazy-user-del=no lazyfree-lazy-user-flush=no"
                    + " list-compress-depth=0 list-max-listpack-size=-2 rdbcompression=yes sanitize-dump-payload=no"
                    + " stop-writes-on-bgsave-error=yes stream-node-max-bytes=4096");

    private static Map<String, InertParameter> index(String pairs) {
        Map<String, InertParameter> byName = new HashMap<>();
        for (String pair : pairs.split(" ", -1)) {
            String[] parts = pair.split("=", 2);
            InertParameter parameter = new InertParameter(parts[0], parts[1]);
            byName.put(parameter.name, parameter);
            byName.put(parameter.earlierName(), parameter);
        }
        return Map.copyOf(byName);
    }

    private String earlierName() {
        return name.equals("busy-reply-threshold") ? "lua-time-limit" : name.replace("listpack", "ziplist");
    }

    /** Throws a {@link RespError} unless the value has the parameter's type: a number, or yes/no. */
    void check(String givenName, String value) {
        if (NUMBER.matcher(initial).matches()) {
            if (!NUMBER.matcher(value).matches()) {
                throw SettingCommands.invalid(givenName, "argument couldn't be parsed into an integer");
            }
        } else if (!value.equals("yes") && !value.equals("no")) {
            throw SettingCommands.invalid(givenName, "argument must be 'yes' or 'no'");
        }
    }
}
