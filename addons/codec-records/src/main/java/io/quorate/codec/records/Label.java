package io.quorate.codec.records;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;

/**
 * What the annotations say about a class, a component or a constant.
 *
 * @param place its name in the source, for messages
 * @param name its stored name
 * @param since 0 if it has always been there
 */
record Label(String place, String name, int since) {

    static Label of(Class<?> type) {
        return of(type, type.getSimpleName(), type.getSimpleName());
    }

    /** The annotations of a record's component, and of Kotlin's property, are also those of its field. */
    static Label of(Field field) {
        return of(field, field.getDeclaringClass().getSimpleName() + "." + field.getName(), field.getName());
    }

    private static Label of(AnnotatedElement element, String place, String name) {
        Since since = element.getAnnotation(Since.class);
        if (since != null && since.value() < 1) {
            throw new IllegalArgumentException(place + " has @Since(" + since.value() + "), but versions begin at 1");
        }
        StoredAs stored = element.getAnnotation(StoredAs.class);
        return new Label(place, stored == null ? name : stored.value(), since == null ? 0 : since.value());
    }

    IllegalArgumentException clashWith(Label other) {
        return new IllegalArgumentException(place + " and " + other.place
                + " would be stored alike; give the newer one another name with @StoredAs");
    }
}
