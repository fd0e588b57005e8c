package io.quorate.kv.etcd.service;

import com.google.protobuf.Message;

/**
 * Receives the events of a {@link Call} on an event loop. Only {@link #onReady} may run concurrently with the others.
 */
@FunctionalInterface
public interface CallListener {

    void onRequest(Message request);

    /** The client has sent its last request. Only for client-streaming methods. */
    default void onLastRequest() {}

    /** The call may have become {@linkplain Call#isReady ready}. */
    default void onReady() {}

    /** The call has ended, or the client has disconnected. */
    default void onEnd() {}

    /** This listener, with an action that runs after {@link #onEnd}. */
    default CallListener andOnEnd(Runnable action) {
        CallListener first = this;
        return new CallListener() {
            @Override
            public void onRequest(Message request) {
                first.onRequest(request);
            }

            @Override
            public void onLastRequest() {
                first.onLastRequest();
            }

            @Override
            public void onReady() {
                first.onReady();
            }

            @Override
            public void onEnd() {
                first.onEnd();
                action.run();
            }
        };
    }
}
