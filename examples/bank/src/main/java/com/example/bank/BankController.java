package com.example.bank;

import io.quorate.api.CommandFailedException;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.TypedReplica;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;

@RestController
record BankController(TypedReplica<Transfer, Long> replica, Accounts accounts) {
    @PostMapping("/transfers")
    CompletionStage<Long> transfer(
            @RequestHeader("Idempotency-Key") String key, @RequestBody Transfer transfer) {
        return replica.submit(key, transfer);
    }

    @GetMapping("/balances")
    CompletionStage<Map<String, Long>> balances() {
        return replica.read(accounts::balances);
    }

    @ExceptionHandler
    ResponseEntity<String> rejected(CommandFailedException e) {
        return ResponseEntity.status(409).body(e.getMessage());
    }

    @ExceptionHandler
    ResponseEntity<String> failed(ConsensusException e) {
        int status = e.error() instanceof ConsensusError.Invalid ? 422 : 503;
        return ResponseEntity.status(status).body(e.getMessage());
    }
}
