package io.quorate.testkit.skew;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A class file whose constant pool can be edited; see section 4.4 of the JVM's specification. No edit moves an
 * instruction, so the rest of the file need not be understood, whatever its version.
 */
final class ClassFile {

    private static final int HEADER_BYTES = 8;
    private static final int CONSTANTS_MAX = 0xFFFF;

    private static final byte UTF8 = 1;
    private static final byte LONG = 5;
    private static final byte DOUBLE = 6;
    private static final byte CLASS = 7;
    private static final byte FIELD = 9;
    private static final byte METHOD = 10;
    private static final byte NAME_AND_TYPE = 12;

    private static final byte GETSTATIC = (byte) 0xB2;
    private static final byte INVOKESTATIC = (byte) 0xB8;

    /** Stands at index 0, and after each constant that takes two indexes. */
    private static final byte[] GAP = {};

    private final byte[] header;
    private final List<byte[]> constants = new ArrayList<>();
    private final byte[] body;

    ClassFile(byte[] bytes) {
        header = Arrays.copyOf(bytes, HEADER_BYTES);
        int count = number(bytes, HEADER_BYTES);
        int at = HEADER_BYTES + Short.BYTES;
        constants.add(GAP);
        while (constants.size() < count) {
            int end = at + sizeOfConstant(bytes, at);
            constants.add(Arrays.copyOfRange(bytes, at, end));
            if (bytes[at] == LONG || bytes[at] == DOUBLE) {
                constants.add(GAP);
            }
            at = end;
        }
        body = Arrays.copyOfRange(bytes, at, bytes.length);
    }

    private static int sizeOfConstant(byte[] bytes, int at) {
        return switch (bytes[at]) {
            case UTF8 -> 3 + number(bytes, at + 1);
            case CLASS, 8, 16, 19, 20 -> 3;
            case 15 -> 4;
            case 3, 4, FIELD, METHOD, 11, NAME_AND_TYPE, 17, 18 -> 5;
            case LONG, DOUBLE -> 9;
            default -> throw new IllegalArgumentException("unknown constant " + bytes[at]);
        };
    }

    /** Reads the file from which a class was loaded. */
    static byte[] of(Class<?> type) throws IOException {
        try (InputStream in = type.getResourceAsStream("/" + nameOf(type) + ".class")) {
            if (in == null) {
                throw new IOException(type + " has no file");
            }
            return in.readAllBytes();
        }
    }

    /** The name of a class as class files write it, with slashes. */
    static String nameOf(Class<?> type) {
        return type.getName().replace('.', '/');
    }

    /** The file of a class that has only static members, under another name. */
    static byte[] renamed(Class<?> type, String name) throws IOException {
        ClassFile file = new ClassFile(of(type));
        byte[] old = utf8(nameOf(type));
        file.constants.replaceAll(each -> Arrays.equals(each, old) ? utf8(name) : each);
        return file.toBytes();
    }

    /**
     * Lets calls of a static method, and references to it, reach the same method of another class.
     *
     * @return whether the class uses the method
     */
    boolean redirectMethod(String owner, String name, String newOwner) {
        List<Integer> found = references(METHOD, owner, name);
        for (int index : found) {
            constants.set(index, constant(METHOD, addClass(newOwner), second(index)));
        }
        return !found.isEmpty();
    }

    /**
     * Replaces reads of a static field by calls of a static method. It finds them by their three bytes, which is safe
     * only in a small class, where no index or offset can look like one.
     *
     * @return whether the class uses the field
     */
    boolean redirectField(String owner, String name, String newOwner, String method) {
        List<Integer> found = references(FIELD, owner, name);
        for (int index : found) {
            String type = "()" + text(second(second(index)));
            int signature = add(constant(NAME_AND_TYPE, add(utf8(method)), add(utf8(type))));
            byte[] call = constant(INVOKESTATIC, add(constant(METHOD, addClass(newOwner), signature)));
            for (int at = 0; at + call.length <= body.length; at++) {
                if (body[at] == GETSTATIC && number(body, at + 1) == index) {
                    System.arraycopy(call, 0, body, at, call.length);
                }
            }
        }
        return !found.isEmpty();
    }

    private List<Integer> references(byte tag, String owner, String name) {
        List<Integer> found = new ArrayList<>();
        for (int index = 1; index < constants.size(); index++) {
            byte[] constant = constants.get(index);
            if (constant.length > 0
                    && constant[0] == tag
                    && text(first(second(index))).equals(name)
                    && text(first(first(index))).equals(owner)) {
                found.add(index);
            }
        }
        return found;
    }

    byte[] toBytes() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(header);
        out.write(constants.size() >> Byte.SIZE);
        out.write(constants.size());
        for (byte[] constant : constants) {
            out.writeBytes(constant);
        }
        out.writeBytes(body);
        return out.toByteArray();
    }

    private int addClass(String name) {
        return add(constant(CLASS, add(utf8(name))));
    }

    private int add(byte[] constant) {
        if (constants.size() == CONSTANTS_MAX) {
            throw new IllegalStateException("the class has no room for another constant");
        }
        constants.add(constant);
        return constants.size() - 1;
    }

    private int first(int index) {
        return number(constants.get(index), 1);
    }

    private int second(int index) {
        return number(constants.get(index), 3);
    }

    private String text(int index) {
        return new String(constants.get(index), 3, first(index), ISO_8859_1);
    }

    private static int number(byte[] bytes, int at) {
        return Byte.toUnsignedInt(bytes[at]) << Byte.SIZE | Byte.toUnsignedInt(bytes[at + 1]);
    }

    private static byte[] constant(byte tag, int... numbers) {
        ByteBuffer bytes = ByteBuffer.allocate(1 + Short.BYTES * numbers.length).put(tag);
        for (int number : numbers) {
            bytes.putShort((short) number);
        }
        return bytes.array();
    }

    private static byte[] utf8(String ascii) {
        return ByteBuffer.allocate(3 + ascii.length())
                .put(constant(UTF8, ascii.length()))
                .put(ascii.getBytes(ISO_8859_1))
                .array();
    }
}
