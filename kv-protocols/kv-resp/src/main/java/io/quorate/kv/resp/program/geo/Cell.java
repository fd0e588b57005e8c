package io.quorate.kv.resp.program.geo;

/**
 * A cell of the grid that has {@code 2^level} columns from west to east, and as many rows from south to north. The
 * score of a place is the geohash of its cell on the finest level: the bits of the column and the row, interleaved. So
 * the places in any cell have consecutive scores.
 */
record Cell(int level, long column, long row) {

    static final int FINEST = 26;

    private static final String LETTERS = "0123456789bcdefghjkmnpqrstuvwxyz";
    private static final int LETTER_BITS = 5;

    static Cell of(Point point, int level) {
        return new Cell(
                level,
                index(point.longitude(), Point.LONGITUDE_MAX, level),
                index(point.latitude(), Point.LATITUDE_MAX, level));
    }

    /** The center of the cell that a score encodes. Any score is accepted, since ZADD can set arbitrary ones. */
    static Point pointOf(double score) {
        long bits = score < 0x1p63 ? (long) score : score < 0x1p64 ? (long) (score - 0x1p64) : 0;
        Cell cell = new Cell(FINEST, everyOtherBit(bits >>> 1), everyOtherBit(bits));
        return new Point(
                Math.min((cell.west() + cell.east()) / 2, Point.LONGITUDE_MAX),
                Math.min((cell.south() + cell.north()) / 2, Point.LATITUDE_MAX));
    }

    /**
     * The standard geohash of a point. Unlike the grid of scores, its grid reaches the poles. A score has enough bits
     * for only ten of the eleven characters.
     */
    static String geohash(Point point) {
        long bits = new Cell(
                        FINEST,
                        index(point.longitude(), Point.LONGITUDE_MAX, FINEST),
                        index(point.latitude(), 90, FINEST))
                .firstScore();
        StringBuilder text = new StringBuilder();
        for (int shift = 2 * FINEST - LETTER_BITS; shift >= 0; shift -= LETTER_BITS) {
            text.append(LETTERS.charAt((int) (bits >>> shift) & (LETTERS.length() - 1)));
        }
        return text.append(LETTERS.charAt(0)).toString();
    }

    private static long index(double degrees, double max, int level) {
        return (long) ((degrees + max) / (2 * max) * (1L << level));
    }

    private static long everyOtherBit(long bits) {
        long packed = 0;
        for (int bit = 0; bit < Integer.SIZE; bit++) {
            packed |= ((bits >>> (2 * bit)) & 1) << bit;
        }
        return packed;
    }

    long firstScore() {
        long bits = 0;
        for (int bit = 0; bit <= level; bit++) {
            bits |= (((column >>> bit) & 1) << (2 * bit + 1)) | (((row >>> bit) & 1) << (2 * bit));
        }
        return bits << (2 * (FINEST - level));
    }

    /** The lowest score above those of this cell. */
    long endScore() {
        return firstScore() + (1L << (2 * (FINEST - level)));
    }

    /** The cell that is the given number of steps to the east and to the north. The grid wraps around at its edges. */
    Cell moved(int east, int north) {
        long mask = (1L << level) - 1;
        return new Cell(level, east == 0 ? column : (column + east) & mask, north == 0 ? row : (row + north) & mask);
    }

    double west() {
        return edge(column, Point.LONGITUDE_MAX);
    }

    double east() {
        return edge(column + 1, Point.LONGITUDE_MAX);
    }

    double south() {
        return edge(row, Point.LATITUDE_MAX);
    }

    double north() {
        return edge(row + 1, Point.LATITUDE_MAX);
    }

    private double edge(long index, double max) {
        return -max + (double) index / (1L << level) * (2 * max);
    }
}
