package io.quorate.bench.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.bench.report.Machine;
import java.util.List;
import org.junit.jupiter.api.Test;

class GroupsReportTest {

    @Test
    void aRunIsNotGoodIfAWriteOfAMeasuredLoadHasFailed() {
        Machine machine = Machine.now();

        assertThat(reportWith(0, machine).isGood()).isTrue();
        assertThat(reportWith(1, machine).isGood()).isFalse();
    }

    private static GroupsReport reportWith(long failures, Machine machine) {
        GroupsReport.Course course = new GroupsReport.Course(1, List.of());
        List<GroupsReport.Throughput> loads =
                List.of(new GroupsReport.Throughput(1, 1, 1, 1, 1, 1, failures));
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
                loads,
                1,
                course,
                course,
                course,
                course);
    }
}
