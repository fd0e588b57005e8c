package io.quorate.runtime.feed;

/** The indexes after {@code from}, up to and including {@code to}, whose events a replica's disk lacks. */
record Gap(long from, long to) {}
