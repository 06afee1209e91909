require_relative "app"
run Ids
