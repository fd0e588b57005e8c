package io.quorate.api;

/**
 * A command that names the type of its result, so that its caller casts nothing.
 *
 * <pre>{@code
 * sealed interface ShopCommand<R> extends Command<R> {}
 *
 * record Reserve(String seat) implements ShopCommand<Reserved> {}
 *
 * CompletionStage<Reserved> held = shop.call(new Reserve("A7"));
 * }</pre>
 *
 * @param <R> the type of the result
 */
@SuppressWarnings("unused") // Only the compiler and codecs read R.
public interface Command<R> {}
