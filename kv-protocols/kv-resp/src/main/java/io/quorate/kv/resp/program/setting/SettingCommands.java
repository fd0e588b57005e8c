package io.quorate.kv.resp.program.setting;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The part of CONFIG GET and CONFIG SET that runs in the program. It handles the parameters that are a {@link Setting}.
 */
public final class SettingCommands {

    private SettingCommands() {}

    public static List<DataCommand> all() {
        return List.of(
                DataCommand.read("config|get", -3, SettingCommands::get),
                DataCommand.write("config|set", -4, SettingCommands::set));
    }

    /** The error of CONFIG SET for a value that a parameter cannot have. */
    public static RespError invalid(String parameter, String reason) {
        return new RespError("ERR CONFIG SET failed (possibly related to argument '" + parameter + "') - " + reason);
    }

    /** Decodes the program's reply to CONFIG GET, which has all settings. */
    public static Map<String, String> decode(Bytes reply) {
        return Text.of(reply)
                .lines()
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    private static void get(Database db, Request request, Reply reply) {
        for (Setting each : Setting.all()) {
            String value = each.read(db.all());
            each.names().forEach(name -> reply.raw(Text.bytes(name + "=" + value + "\n")));
        }
    }

    /**
     * Runs CONFIG SET for the parameters that are a {@link Setting}. It skips all other parameters: the front end has
     * validated those, and sets them afterwards.
     */
    private static void set(Database db, Request request, Reply reply) {
        Map<Setting, String> values = new LinkedHashMap<>();
        for (int i = 2; i < request.size(); i += 2) {
            String value = request.text(i + 1);
            Setting.named(request.word(i)).ifPresent(named -> values.put(named, named.normalize(value)));
        }
        values.forEach((setting, value) -> setting.write(db.all(), value));
        reply.ok();
    }
}
