package io.quorate.cli.command;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares which options of its command group a subcommand uses. The subcommand still accepts the others, since scripts
 * pass the same options to all commands of a group. But those cause a warning, and the help lists them separately.
 */
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface Uses {

    /** Stands for all options that select a cluster and connect to it. */
    String CONNECTION = "the connection options";

    String NAMESPACE = ConnectionOptions.NAMESPACE;

    String JSON = CommonOptions.JSON;

    /** The long names of the options. */
    String[] value();
}
