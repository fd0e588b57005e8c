package com.example.shop;

import io.quorate.codec.records.Since;
import io.quorate.codec.records.StoredAs;

/** A sold seat. The guest is null unless the ticket is a gift. */
record Ticket(String seat, @StoredAs("buyer") String customer, @Since(2) String guest) {}
