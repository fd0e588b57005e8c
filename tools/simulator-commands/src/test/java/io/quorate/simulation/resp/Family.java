package io.quorate.simulation.resp;

import java.util.List;
import java.util.function.BiFunction;

/**
 * A family of commands: how to draw them, and what Redis does for them.
 *
 * @param keyPrefix begins the keys that its commands mostly get; empty for those of any type
 * @param templates the forms of its commands; see {@link Requests}
 * @param growth the template that a script repeats to make a large value; empty for none
 * @param behaviour changes the model, and returns the expected reply
 */
record Family(String keyPrefix, List<String> templates, String growth, BiFunction<Model, Command, Object> behaviour) {

    static final List<Family> TYPES = List.of(
            StringValue.FAMILY,
            HashValue.FAMILY,
            ListValue.FAMILY,
            SetValue.FAMILY,
            SortedSetValue.FAMILY,
            StreamValue.FAMILY);
}
