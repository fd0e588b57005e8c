package io.quorate.races;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** A race, as a change of the source of a class. It must do no harm while the threads take turns. */
@Target({})
@Retention(RetentionPolicy.RUNTIME)
public @interface Planted {

    Class<?> in();

    /** Code that occurs once in the source; line breaks and indentation do not matter. */
    String right();

    String wrong();
}
