package io.quorate.kv.state;

/**
 * What a command would do to the space that the state takes. Internal.
 *
 * @param grownBytes what it adds although it is not refused for that, such as the history of a deletion; negative if it
 *     frees space
 * @hidden
 */
public record SpaceForecast(SpaceEffect effect, long grownBytes) {

    static SpaceForecast of(SpaceEffect effect) {
        return new SpaceForecast(effect, 0);
    }
}
