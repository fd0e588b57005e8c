package io.quorate.codec.records;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The name under which a record, a component or an enum's constant is stored, so that renaming it keeps the bytes.
 *
 * <pre>{@code
 * @StoredAs("Reserve")
 * record Hold(@StoredAs("seat") String place) implements ShopCommand<Reserved> {}
 * }</pre>
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.RECORD_COMPONENT, ElementType.FIELD})
public @interface StoredAs {

    /** The first name that it had, without a package or an enclosing class. */
    String value();
}
