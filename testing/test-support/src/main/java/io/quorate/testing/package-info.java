/**
 * What the tests of several modules share.
 *
 * <p>The subpackage {@code threads} checks threads, {@code mutant} plants mistakes, {@code soak} spends a time on fresh
 * seeds, and {@code s3} runs an S3 server.
 */
package io.quorate.testing;
