package io.quorate.races;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A test that calls {@link Schedules#explore}. It must pass on the product as it is, and fail with each planted race.
 * One is required, since Lincheck also passes code that it failed to instrument.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@ExtendWith(PlantedRaces.class)
@Tag("slow")
public @interface RaceTest {

    Planted[] value();
}
