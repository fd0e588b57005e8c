package io.quorate.testing.soak;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a test whose last parameter is its {@link Seeds}. The soak runs it with fresh ones, and takes each case of a
 * parameterized test as a kind of world.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Tag(Seeded.TAG)
@ExtendWith(SeedsExtension.class)
public @interface Seeded {

    String TAG = "seeded";
}
