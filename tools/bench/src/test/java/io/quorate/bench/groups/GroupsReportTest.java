package io.quorate.bench.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.bench.load.Measurement;
import io.quorate.bench.load.Outcomes;
import io.quorate.bench.report.Machine;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GroupsReportTest {

    @Test
    void aRunIsNotGoodIfACallOfAMeasuredLoadHasFailed() {
        Machine machine = Machine.now();

        assertThat(reportWith(0, machine).isGood()).isTrue();
        assertThat(reportWith(1, machine).isGood()).isFalse();
    }

    @Test
    void cpuIsAlsoGivenAsAMultipleOfOneGroups() {
        GroupLoad many = new GroupLoad(GroupLoad.Call.SUBMIT, 100, GroupLoad.Place.ONE_NODE);

        GroupsReport.Calls calls = GroupsReport.Calls.of(many, costing(120), costing(20));

        assertThat(calls.cpuMicrosPerCall()).isEqualTo(120);
        assertThat(calls.cpuOverOneGroup()).isEqualTo(6);
    }

    private static List<Measurement> costing(double cpuMicros) {
        return List.of(new Measurement(1, cpuMicros, Map.of(), new Outcomes()));
    }

    private static GroupsReport reportWith(long failures, Machine machine) {
        GroupsReport.Course course = new GroupsReport.Course(1, List.of());
        GroupLoad reads = new GroupLoad(GroupLoad.Call.READ, 1, GroupLoad.Place.ONE_NODE);
        List<GroupsReport.Calls> calls = List.of(new GroupsReport.Calls(reads, 1, 1, 1, 1, 1, 1, failures));
        return new GroupsReport(
                machine,
                1,
                new GroupsOptions(),
                1,
                1,
                0,
                0,
                9,
                0,
                0,
                calls,
                List.of(),
                1,
                course,
                course,
                course,
                course);
    }
}
