package io.quorate.cli.command;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names the options of its group that a subcommand uses. It still accepts the others, since scripts
 * pass the same options to a whole group; but they cause a warning, and its help lists them apart.
 */
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface Uses {

    /** Stands for all options that select a cluster and connect to it. */
    String CONNECTION = "the connection options";

    String JSON = CommonOptions.JSON;

    /** The long names of the options. */
    String[] value();
}
