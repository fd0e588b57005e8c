/** A replicated lock service, as an example of an application that embeds an engine and a transport. */
@org.jspecify.annotations.NullMarked
package io.quorate.examples.locks;
