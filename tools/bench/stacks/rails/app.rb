ENV["DATABASE_URL"] = "postgres://postgres@db/postgres"
ENV["REDIS_URL"] = "redis://redis"
require "rails"
require "action_controller/railtie"
require "active_record/railtie"
require "sidekiq"

class Ids < Rails::Application
  config.root = __dir__
  config.eager_load = false
  config.secret_key_base = "test"
  config.logger = Logger.new($stdout)
  routes.append { post "/ids", to: "tickets#create" }
end

class Ticket < ActiveRecord::Base; end

class IssueJob
  include Sidekiq::Worker

  def perform
    id = Ticket.connection_pool.with_connection { Ticket.create!.id }
    Sidekiq.redis { |redis| redis.rpush(jid, id) }
  end
end

class TicketsController < ActionController::API
  def create
    job = IssueJob.perform_async
    render json: { id: Integer(Sidekiq.redis { |redis| redis.blpop(job, timeout: 10) }.last) }
  end
end

Ids.initialize!
