package io.quorate.runtime.generation;

import static io.quorate.runtime.generation.GenerationMachineTest.assertBreaks;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Member;
import io.quorate.api.Membership;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The stored chain accepts only a generation that continues it. */
class GenerationChainTest {

    private static final Membership MEMBERS = Membership.initial(Member.voters("one"));

    private final GenerationChain chain = GenerationChain.from(generation(1, 10, 2, 3));

    @Test
    void acceptsTheNextGeneration() {
        GenerationChain longer = chain.followedBy(generation(2, 11, 2, 3));

        longer.checkInvariants();
        assertThat(longer.oldest()).isEqualTo(chain.current());
        assertThat(longer.storedVersionOf(generation(2, 11, 9, 9))).isEqualTo(longer.current());
    }

    @Test
    void refusesAGenerationThatSkipsANumberOrGoesBack() {
        assertBreaks("follows", () -> chain.followedBy(generation(3, 11, 2, 3)));
        assertBreaks("positions go back", () -> chain.followedBy(generation(2, 10, 2, 3)));
        assertBreaks("neither may decrease", () -> chain.followedBy(generation(2, 11, 1, 3)));
        assertBreaks("neither may decrease", () -> chain.followedBy(generation(2, 11, 2, 2)));
    }

    @Test
    void detectsAGapAndAReplayThatEndsDifferently() {
        assertBreaks(
                "lead from number 1 to 3", new GenerationChain(generation(3, 20, 2, 3), chain.all())::checkInvariants);
        assertBreaks("differs", () -> chain.storedVersionOf(generation(1, 11, 2, 3)));
    }

    private static Generation generation(int number, long start, long versions, long epochs) {
        return new Generation(number, "any", Map.of(), MEMBERS, start, 0, versions, epochs, "any");
    }
}
