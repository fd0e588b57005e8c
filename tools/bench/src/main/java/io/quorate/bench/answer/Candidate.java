package io.quorate.bench.answer;

import java.util.List;

/**
 * One of the things that are compared.
 *
 * @param config the lines that select it; empty if it is not fit for production
 */
public record Candidate(String name, List<String> config) {}
