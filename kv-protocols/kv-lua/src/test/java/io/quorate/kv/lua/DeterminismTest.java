package io.quorate.kv.lua;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DeterminismTest {

    @Test
    void traversalVisitsTheArrayAndThenTheKeysInTheOrderOfInsertion() {
        String text = """
                local t = {'a', z = 'c', [{}] = 'd', [type] = 'e', [0.5] = 'f'}
                t[2] = 'b'
                for i = 1, 20 do t[{}] = i end
                local s = ''
                for _, v in pairs(t) do s = s .. v end
                return s
                """;
        assertThat(new Runs().run(text)).isEqualTo("abcdef1234567891011121314151617181920");
    }

    @Test
    void objectsAreNumberedInEachRun() {
        String text = "return tostring({}) .. ' ' .. tostring(function() end) .. ' ' .. tostring(type)";
        assertThat(new Runs().run(text)).isEqualTo("table: 0x00000005 function: 0x00000006 function: 0x9d56d9a0");
    }

    @Test
    void noRunChangesWhatALaterRunSees() {
        new Runs().run("cjson.encode_number_precision(2) math.randomseed(5) pcall(rawset, string, 'len', 1)");
        assertThat(new Runs().run("return cjson.encode(1.2345) .. ('a'):len() .. math.random(1000)"))
                .isEqualTo("1.234511");
    }

    @Test
    void aFixAppliesOnlyIfTheHostNamesIt() {
        String power = "return tostring(10^-5 == 0.00001 and math.pow(10, -5) == 0.00001)";
        String json = "return cjson.encode({[1700000000000] = 1})";

        assertThat(new Runs().run(power)).isEqualTo("true");
        assertThat(new Runs().withoutFixes().run(power)).isEqualTo("false");
        assertThat(new Runs().run(json)).isEqualTo("{\"1700000000000\":1}");
        assertThat(new Runs().withoutFixes().run(json)).endsWith("excessively sparse array");
    }

    /** A replica stops a script at a step, so a released version must keep its charges. */
    @Test
    void chargesStayAsTheyAre() {
        String driver = Runs.resource("driver.lua");
        Runs runs = new Runs().withoutFixes();
        long steps = 0;
        for (Case recorded : Case.all()) {
            runs.run(driver, recorded.text());
            steps += runs.steps();
        }
        assertThat(steps).isEqualTo(13_238_202);
    }
}
