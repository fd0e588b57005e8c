package io.quorate.kv.lua;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecordedRepliesTest {

    @Test
    void everyCaseGivesTheReplyOfRedis() {
        String driver = Runs.resource("driver.lua");
        List<String> differences = new ArrayList<>();
        for (Case recorded : Case.all()) {
            String reply = new Runs().run(driver, recorded.text());
            if (!reply.equals(recorded.reply())) {
                differences.add("\n" + recorded.text() + "\nRedis: " + recorded.reply() + "\nhere:  " + reply);
            }
        }
        assertThat(Case.all()).hasSizeGreaterThan(200);
        assertThat(differences).isEmpty();
    }
}
