<?php
$database = new PDO('pgsql:host=db;user=postgres');
echo json_encode($database->query('INSERT INTO tickets DEFAULT VALUES RETURNING id')->fetch(PDO::FETCH_ASSOC));
