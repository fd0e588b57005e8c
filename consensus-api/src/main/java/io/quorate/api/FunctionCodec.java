package io.quorate.api;

/** The codec of {@link Codec#of}. */
record FunctionCodec<T>(Codec.Conversion<T, byte[]> encoder, Codec.Conversion<byte[], T> decoder) implements Codec<T> {

    @Override
    public Bytes encode(T value) {
        try {
            return Bytes.wrap(encoder.apply(value));
        } catch (Exception e) {
            throw new IllegalArgumentException("the codec cannot encode a value: " + e, e);
        }
    }

    @Override
    public T decode(Bytes bytes) {
        try {
            return decoder.apply(bytes.toByteArray());
        } catch (Exception e) {
            throw new IllegalArgumentException("the codec cannot decode " + bytes + ": " + e, e);
        }
    }
}
