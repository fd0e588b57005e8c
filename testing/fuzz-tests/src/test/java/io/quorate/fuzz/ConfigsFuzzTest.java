package io.quorate.fuzz;

import io.quorate.admin.access.UsersParser;
import io.quorate.api.ApiParsers;
import io.quorate.cli.command.OptionParsers;
import io.quorate.server.config.ConfigParsers;
import io.quorate.server.config.ConfigReader;
import io.quorate.support.tls.TlsParsers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Configs, users, keys and the notations of values. No address is resolved or called. */
class ConfigsFuzzTest extends CombinedTarget {

    ConfigsFuzzTest() {
        super(Map.of(
                'c',
                ConfigParsers.files(),
                's',
                ConfigParsers.overrides(),
                'u',
                UsersParser.files(),
                'k',
                TlsParsers.tlsFiles(),
                'a',
                ApiParsers.addresses(),
                'v',
                ApiParsers.settingValues(),
                'q',
                ApiParsers.quorumRules(),
                'p',
                ApiParsers.places(),
                'e',
                OptionParsers.endpoints(),
                't',
                OptionParsers.times()));
    }

    @Override
    protected List<String> dictionary() {
        List<String> words = new ArrayList<>(new ConfigReader().settings().keySet());
        words.addAll(
                List.of("\\u0000", "[::1]", ":65535", "KiB", "GiB", "ms", "paxos", "thrift", "9223372036854775807"));
        return words;
    }

    @Test
    void wrongValuesGiveResultsOrCleanRefusals() throws Exception {
        WrongValues.check(this, seeds());
    }
}
