package io.quorate.codec.records;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The {@linkplain io.quorate.api.VersionedStateMachine#stateMachineVersion version} that introduced a record, a
 * component or an enum's constant. A command that contains it requires that version. The annotation stays for as long
 * as stored bytes do.
 *
 * <pre>{@code
 * record Reserve(String seat, @Since(2) String memo) implements ShopCommand<Reserved> {}
 * }</pre>
 *
 * <p>A component is <em>unset</em> if it is null, an empty {@code Optional}, list, set or map, or a primitive that is
 * zero or false. A record whose new components are unset keeps its old bytes, and requires no version. Old bytes decode
 * to unset components; an {@code Optional}, list, set or map is then empty rather than null.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.RECORD_COMPONENT, ElementType.FIELD})
public @interface Since {

    /** The version, from 1 up. */
    int value();
}
