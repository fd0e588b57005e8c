package io.quorate.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class InvariantTest {

    @Test
    void aRuleThatHoldsDoesNothing() {
        assertThatCode(() -> Invariant.check(true, "%d is not a template of %s", 1, 2, 3))
                .doesNotThrowAnyException();
    }

    @Test
    void aBrokenRuleIsReportedWithItsValues() {
        assertThatThrownBy(() -> Invariant.check(false, "plain"))
                .isInstanceOf(InvariantViolation.class)
                .hasMessage("plain");
        assertThatThrownBy(() -> Invariant.check(false, "%d", 1)).hasMessage("1");
        assertThatThrownBy(() -> Invariant.check(false, "%d %d", 1, 2)).hasMessage("1 2");
        assertThatThrownBy(() -> Invariant.check(false, "%d %d %d", 1, 2, 3)).hasMessage("1 2 3");
        assertThatThrownBy(() -> Invariant.check(false, "%d %d %d %d", 1, 2, 3, 4))
                .hasMessage("1 2 3 4");
        assertThatThrownBy(() -> Invariant.check(false, "%s of %d", "node", 5)).hasMessage("node of 5");
        assertThat(Invariant.violation("never")).hasMessage("never");
    }
}
