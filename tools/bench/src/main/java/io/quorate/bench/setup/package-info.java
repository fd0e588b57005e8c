/**
 * The user's case, which means the same to {@code quorate bench} and {@code quorate compare}: {@link NetworkOptions}
 * describe a {@link Network}, and {@link SettingOptions} the {@link Variant}s of the settings of each {@link Section}.
 */
@NullMarked
package io.quorate.bench.setup;

import org.jspecify.annotations.NullMarked;
