package io.quorate.kv.etcd.service;

/** The response of an HTTP endpoint that is no method. */
public record Page(int status, boolean isJson, String body) {
    static final int OK = 200;
    static final int UNAVAILABLE = 503;
}
