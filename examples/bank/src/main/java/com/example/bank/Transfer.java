package com.example.bank;

record Transfer(String from, String to, int cents) {
    Transfer {
        if (!from.matches("\\w{1,40}")
                || !to.matches("\\w{1,40}")
                || from.equals(to)
                || cents < 1) {
            throw new IllegalArgumentException("a transfer needs two accounts and positive cents");
        }
    }

    static Transfer parse(String text) {
        String[] words = text.split(" ");
        return new Transfer(words[0], words[1], Integer.parseInt(words[2]));
    }

    @Override
    public String toString() {
        return from + " " + to + " " + cents;
    }
}
