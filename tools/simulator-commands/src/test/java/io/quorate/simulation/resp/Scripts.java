package io.quorate.simulation.resp;

import java.util.List;
import java.util.Map;

/** Some scripts, each with what it does in the model. */
final class Scripts {

    /** Runs a command for each number of a range, with the number in place of each {@code #}. */
    private static final String REPEAT = """
            for i = tonumber(ARGV[1]), tonumber(ARGV[2]) do
              local words = {}
              for j = 3, #ARGV do words[j - 2] = (ARGV[j]:gsub('#', i)) end
              redis.call(unpack(words))
            end\
            """;

    private static final String TAKE_JOB = """
            local job = redis.call('rpop', KEYS[1])
            if job then
              redis.call('hset', KEYS[2], job, 1)
              redis.call('publish', 'jobs', job)
            end
            return job\
            """;

    private static final String EXPIRE_AND_PERSIST =
            "redis.call('pexpire', KEYS[1], ARGV[1]) return redis.call('persist', KEYS[1])";

    private static final String WRITE_AND_FAIL =
            "redis.call('lpush', KEYS[1], ARGV[1]) return redis.error_reply('FAILED after a write')";

    private static final String DUMP_AND_RESTORE = """
            local dump = redis.call('dump', KEYS[1])
            return dump and redis.call('restore', KEYS[2], 0, dump, 'replace')\
            """;

    /** The scripts by their names in templates. */
    static final Map<String, String> TEXTS = Map.of(
            "REPEAT",
            REPEAT,
            "TAKE_JOB",
            TAKE_JOB,
            "EXPIRE_AND_PERSIST",
            EXPIRE_AND_PERSIST,
            "WRITE_AND_FAIL",
            WRITE_AND_FAIL,
            "DUMP_AND_RESTORE",
            DUMP_AND_RESTORE);

    static final Family FAMILY = new Family(
            "",
            List.of(
                    "eval TAKE_JOB 2 list0 hash0",
                    "eval EXPIRE_AND_PERSIST 1 KEY MILLIS",
                    "eval WRITE_AND_FAIL 1 list0 VALUE",
                    "eval DUMP_AND_RESTORE 2 ANY ANY"),
            "",
            Scripts::run);

    private Scripts() {}

    private static Object run(Model model, Command command) {
        return switch (command.at(1)) {
            case REPEAT -> repeat(model, command);
            case TAKE_JOB -> takeJob(model, command);
            case EXPIRE_AND_PERSIST -> {
                model.call(Command.of("pexpire", command.at(3), command.at(4)));
                yield model.call(Command.of("persist", command.at(3)));
            }
            case WRITE_AND_FAIL -> {
                model.call(Command.of("lpush", command.at(3), command.at(4)));
                yield new Replies.Failure("FAILED");
            }
            case DUMP_AND_RESTORE -> restore(model, model.keys().get(command.at(3)), command.at(4));
            default -> throw new IllegalArgumentException(command.at(1));
        };
    }

    private static Object repeat(Model model, Command command) {
        for (long i = command.number(3); i <= command.number(4); i++) {
            String number = Long.toString(i);
            model.call(new Command(
                    command.from(5).stream()
                            .map(word -> word.replace("#", number))
                            .toList(),
                    null));
        }
        return null;
    }

    private static Object takeJob(Model model, Command command) {
        Object job = model.call(Command.of("rpop", command.at(3)));
        if (job instanceof String text) {
            model.call(Command.of("hset", command.at(4), text, "1"));
            model.call(Command.of("publish", "jobs", text));
        }
        return job;
    }

    private static Object restore(Model model, Model.Held source, String target) {
        if (source == null) {
            return null;
        }
        model.put(model.selected(), target, new Model.Held(source.value().copy(), Model.NEVER), "restore");
        return "OK";
    }
}
